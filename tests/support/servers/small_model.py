"""Runs a small Hugging Face model on the CPU: one JSON request a line in, one answer a line out.

It is started by a Python of its own, which has torch and transformers.
"""

import json
import os
import sys
from itertools import takewhile
from operator import eq

import torch
from transformers import AutoModelForCausalLM, AutoTokenizer, DynamicCache

MAX_NEW_TOKENS = 20


def main(name: str) -> None:
    torch.set_num_threads(min(os.cpu_count() or 1, 4))
    tokenizer = AutoTokenizer.from_pretrained(name)
    model = AutoModelForCausalLM.from_pretrained(name, dtype=torch.float32)
    prefixes: dict[str, tuple[list[int], DynamicCache]] = {}
    sys.stdout.write("ready\n")
    for line in sys.stdin:
        request = json.loads(line)
        messages = request["messages"]
        start = request["start"]
        prompt = tokenizer.apply_chat_template(messages, add_generation_prompt=True, tokenize=False)
        ids = tokenizer(prompt + start)["input_ids"]
        before, cache = prefixes.get(messages[0]["content"], ([], DynamicCache()))
        shared = sum(takewhile(bool, map(eq, before, ids[:-1], strict=False)))
        if surplus := cache.get_seq_length() - shared:
            cache.crop(-surplus)
        tokens = model.generate(
            torch.tensor([ids]),
            attention_mask=torch.ones(1, len(ids), dtype=torch.long),
            past_key_values=cache,
            max_new_tokens=MAX_NEW_TOKENS,
            do_sample=False,
        )[0].tolist()
        prefixes[messages[0]["content"]] = (ids, cache)
        text = tokenizer.decode(tokens[len(ids) :], skip_special_tokens=True)
        sys.stdout.write(json.dumps(start + text) + "\n")


if __name__ == "__main__":
    main(sys.argv[1])
