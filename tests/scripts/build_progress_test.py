#!/usr/bin/env python3
"""The time that scripts/run.sh estimates for the rest of its build."""

import unittest

from build_progress import Estimate, progress_lines

UNITS = [f"core/CMakeFiles/core.dir/Unity/unity_{number}_cxx.cxx" for number in range(20)]


def progress(sizes, seconds_per_byte, built=UNITS):
    """Ten minutes pass before the first unit starts, as on a machine that is slow to configure."""
    now, lines = 600, []
    for step, unit in enumerate(built, 1):
        now += sizes[unit] * seconds_per_byte
        lines += [(now, f"[{step}/{len(built)}] Building CXX object {unit}.o"), (now, "a warning")]
    return list(progress_lines(lines, Estimate(sizes)))


class Progress(unittest.TestCase):
    def test_the_estimate_follows_the_speed_of_the_machine(self):
        sizes = dict.fromkeys(UNITS, 60)
        self.assertEqual(progress(sizes, 1)[9], "step 10 of 20, about 10 min left")
        self.assertEqual(progress(sizes, 4)[9], "step 10 of 20, about 40 min left")

    def test_large_units_count_for_more(self):
        sizes = dict.fromkeys(UNITS[:10], 180) | dict.fromkeys(UNITS[10:], 30)
        self.assertEqual(progress(sizes, 1)[9], "step 10 of 20, about 5 min left")

    def test_there_is_no_estimate_at_the_start_or_the_end(self):
        lines = progress(dict.fromkeys(UNITS, 60), 1)
        self.assertEqual((lines[0], lines[-1]), ("step 1 of 20", "step 20 of 20"))

    def test_a_partial_build_counts_only_its_own_steps(self):
        sizes = dict.fromkeys([*UNITS, *(f"unchanged/{unit}" for unit in UNITS)], 60)
        self.assertEqual(progress(sizes, 1)[14], "step 15 of 20, about 5 min left")

    def test_a_short_build_prints_nothing(self):
        self.assertEqual(progress(dict.fromkeys(UNITS, 60), 1, UNITS[:3]), [])


if __name__ == "__main__":
    unittest.main()
