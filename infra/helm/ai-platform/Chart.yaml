apiVersion: v2
name: ai-platform
description: The four services of AI Platform, for your own PostgreSQL, Redis and bucket
type: application
version: 0.9.0
kubeVersion: ">=1.30.0-0"
