#!/bin/sh
# The program under test of `bscope check --producer` in cli_output_test.py. Its argument is bscope.
exec "$1" --bootstrap "$BROKERSCOPE_BOOTSTRAP" produce "$BROKERSCOPE_TOPIC" --yes
