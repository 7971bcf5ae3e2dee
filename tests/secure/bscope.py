"""Runs the bscope that $BSCOPE names."""

import json
import os
import subprocess


def command(*arguments, settings=None):
    overrides = [word for key, value in (settings or {}).items() for word in ("-X", f"{key}={value}")]
    return [os.environ["BSCOPE"], *overrides, *map(str, arguments)]


def bscope(*arguments, settings=None, environment=None):
    return subprocess.run(
        command(*arguments, settings=settings),
        env={**os.environ, **(environment or {})},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )


def objects(result):
    return [json.loads(line) for line in result.stdout.splitlines()]


def diagnose(*arguments, **options):
    """The JSON, with the exit status and the steps by name."""
    result = bscope(*arguments, "diagnose", "--format", "json", **options)
    diagnosis = json.loads(result.stdout)
    return diagnosis | {"status": result.returncode, "by_name": {step["step"]: step for step in diagnosis["steps"]}}
