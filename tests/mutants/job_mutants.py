"""Faults of LLM jobs: what counts as an answer, who is left alone, whose run may write."""

from tests.mutants.mutant import Mutant

WORKER = "services/llm-worker/src/llm_worker"
PATHS = "tests/integration/llm_worker/jobs/test_job_paths.py"
JOB_STORE = "tests/integration/llm_worker/jobs/test_job_store.py"
HANDLER = f"{WORKER}/interface/handlers/message_handler.py"
STATEMENTS = f"{WORKER}/infrastructure/persistence/jobs.py"
RETRY = f"{WORKER}/domain/services/job_retry.py"
ENDINGS = "tests/integration/llm_worker/test_unfinished_answers.py"
REQUESTS = "tests/e2e/jobs/test_job_requests.py"

JOBS = (
    Mutant(
        name="unknown-ending-is-whole",
        breaks="half an answer completes a job or reaches a customer",
        file=f"{WORKER}/infrastructure/llm/endings.py",
        old="else Ending.UNFINISHED",
        new="else Ending.WHOLE",
        tests=(f"{ENDINGS}::test_a_stream_that_just_closes_is_unfinished",),
        says="assert reply.completion.text == WHOLE",
    ),
    Mutant(
        name="schema-unchecked",
        breaks="a result that does not fit its schema completes the job",
        file=f"{WORKER}/infrastructure/llm/job_output.py",
        old='        JsonSchema.of(options.response_format["schema"]).check(text)\n',
        new="",
        tests=(f"{REQUESTS}::test_a_job_fails_if_its_result_does_not_fit",),
        says='assert (job["status"], job["result"]) == ("FAILED", None)',
    ),
    Mutant(
        name="validator-off",
        breaks="any model response is accepted",
        file=f"{WORKER}/infrastructure/llm/response_validator.py",
        old="    ending = ending_of(ended)\n",
        new="    return ValidationResult(ResponseQuality.VALID)\n    ending = None\n",
        tests=(f"{PATHS}::test_permanent_error_fails_the_job_without_a_retry",),
        says='assert (job["status"], job["error_code"], job["result"]) == ("FAILED", code, None)',
    ),
    Mutant(
        name="circuit-never-opens",
        breaks="a provider that is down is asked again and again",
        file=f"{WORKER}/infrastructure/llm/circuit_breaker.py",
        old="self._failures >= self.config.failure_threshold",
        new="False",
        tests=(f"{PATHS}::test_an_open_circuit_is_waited_for_and_no_retry_counts",),
        says="assert list(path.worker.circuits.states().values()) == [CircuitState.OPEN]",
    ),
    Mutant(
        name="retry-after-ignored",
        breaks="a provider is called before its Retry-After has passed",
        file=RETRY,
        old="retry_after = error.retry_after",
        new="retry_after = None",
        tests=(f"{PATHS}::test_a_provider_that_says_when_is_waited_for_and_no_retry_counts",),
        says='assert (job["status"], job["retry_count"]) == ("RETRYING", 0)',
    ),
    Mutant(
        name="outage-completed",
        breaks="when the retries are spent the job is completed with an apology",
        file=HANDLER,
        old="failed = partial(\n"
        "                self.store.fail, claim, job, record, code=decision.code, "
        "error=decision.error\n"
        "            )\n"
        '            return failed, "FAILED"',
        new="failed = partial(\n"
        "                self.store.complete, claim, job, record, text=decision.error, "
        'agent_type="fallback"\n'
        "            )\n"
        '            return failed, "COMPLETED"',
        tests=(f"{PATHS}::test_an_outage_is_retried_on_the_ladder_until_the_retries_are_spent",),
        says='assert (job["status"], job["error_code"]) == ("FAILED", "model_unavailable")',
    ),
    Mutant(
        name="outage-excused-by-the-fallback",
        breaks="an outage of the main agent is treated as an invalid response",
        file=f"{WORKER}/infrastructure/llm/agent_nodes.py",
        old="except (InvalidResponse, ModelRefused) as error:",
        new="except Exception as error:",
        tests=(
            "tests/fault/test_job_faults.py"
            "::test_20_pipeline_outage_is_retried_instead_of_using_the_fallback_agent[whole-openai-main]",
        ),
        says='assert "fallback" not in agents',
    ),
    Mutant(
        name="run-not-fenced",
        breaks="a worker that lost its job still ends it",
        file=STATEMENTS,
        old="_IS_CURRENT_RUN = \"j.status = 'PROCESSING' AND j.run = g.run\"",
        new="_IS_CURRENT_RUN = \"j.status = 'PROCESSING' AND j.run >= g.run\"",
        tests=(f"{JOB_STORE}::test_superseded_run_cannot_end_the_job",),
        says="DID NOT RAISE ClaimLost",
    ),
    Mutant(
        name="stopped-run-takes-the-work-along",
        breaks="a worker that lost its job deletes the current worker's task",
        file=STATEMENTS,
        old='if (await tx.connection.execute(_IS_OPEN, {"job": job.id})).scalar_one():',
        new="if False:",
        tests=(f"{JOB_STORE}::test_a_stopped_run_leaves_the_work_of_the_run_that_goes_on",),
        says="DID NOT RAISE ClaimLost",
    ),
    Mutant(
        name="stale-claim-takes-over",
        breaks="a stalled worker takes the job from the current one",
        file=STATEMENTS,
        old="if not row.held:",
        new="if False:",
        tests=(f"{JOB_STORE}::test_a_stale_claim_takes_no_job_from_whoever_does_it",),
        says="DID NOT RAISE ClaimLost",
    ),
    Mutant(
        name="dead-run-forgotten",
        breaks="a run whose worker died leaves no trace among the attempts",
        file=STATEMENTS,
        old='if row.status == "PROCESSING":',
        new="if False:",
        tests=(f"{PATHS}::test_a_job_whose_worker_lost_its_lease_is_done_once_by_another",),
        says='assert attempts == [(1, "interrupted"), (2, "ok")]',
    ),
    Mutant(
        name="waiting-costs-retries",
        breaks="a wait for an open circuit uses up the job's retries",
        file=RETRY,
        old="counted = called and retry_after is None",
        new="counted = True",
        tests=(f"{PATHS}::test_an_open_circuit_is_waited_for_and_no_retry_counts",),
        says='assert (job["status"], job["retry_count"], job["run"]) == ("RETRYING", 0, 1)',
    ),
    Mutant(
        name="budget-not-asked",
        breaks="jobs run after the daily budget is spent",
        file=STATEMENTS,
        old='if row.is_spent and row.over_budget == "refuse":',
        new="if False:",
        tests=(f"{PATHS}::test_over_budget_a_job_is_refused",),
        says='assert (job["status"], job["error_code"]) == ("FAILED", "llm_budget_spent")',
    ),
    Mutant(
        name="budget-not-asked-in-conversations",
        breaks="conversations call models after the daily budget is spent",
        file="services/commerce-agent/src/commerce_agent/application/services/turns/context_loader.py",
        old="if snapshot.is_over_budget and snapshot.open_turn is None:",
        new="if False:",
        tests=(
            "tests/integration/commerce_agent/agent/test_shop_agent.py"
            "::test_spent_budget_pauses_the_conversation",
        ),
        says='assert await chat_env.db.fetchval("SELECT owner FROM conversations") == "paused"',
    ),
    Mutant(
        name="limited-jobs-all-look",
        breaks="a thousand jobs waiting on a limit all poll every second",
        file=STATEMENTS,
        old="_AT_LIMIT_DELAY + row.before * _DELAY_PER_JOB_AHEAD",
        new="_AT_LIMIT_DELAY",
        tests=(f"{PATHS}::test_jobs_over_the_concurrency_limit_wait_by_their_position",),
        says="assert [waits[job_id] for job_id in line] == "
        "pytest.approx([1.1 + n / 10 for n in range(50)])",
    ),
    Mutant(
        name="job-asks-for-no-scope",
        breaks="a key that may only read submits jobs",
        file="services/gateway/src/gateway/interface/controllers/job_controller.py",
        old="CallerTenant(Scope.JOBS_WRITE)",
        new="CallerTenant(Scope.JOBS_WRITE, Scope.JOBS_READ)",
        tests=(
            "tests/integration/gateway/jobs/test_job_routes.py::test_writing_needs_its_own_scope",
        ),
        says='is_problem(await http.post(url, json=ASKED, headers=key), 403, "scope_missing")',
    ),
    Mutant(
        name="answers-without-bounds",
        breaks="a tenant's own server fills the memory of the worker that all share",
        file=f"{WORKER}/infrastructure/llm/providers/bounded_transport.py",
        old="        response.stream = _Body(response.stream, _select_reader(request, response))\n",
        new="",
        tests=(
            "tests/integration/llm_worker/test_hostile_provider.py"
            "::test_an_answer_of_megabytes_is_not_read",
        ),
        says='assert ask.outcomes == ["model_answer_too_large", "ok"]',
    ),
    Mutant(
        name="answers-unpacked",
        breaks="a few hundred bytes from a tenant's server stop a process for seconds",
        file="shared/security/transport.py",
        old=' if each[0].lower() != b"content-encoding"',
        new="",
        tests=(
            "tests/unit/shared/security/test_outbound.py::test_compressed_responses_are_not_unpacked",
        ),
        says='assert (await client.get(f"http://127.0.0.1:{port}/")).content == bomb',
    ),
)
