#!/usr/bin/env python3
"""A file includes the fmt header of each name that it uses: `fmt_headers.py ROOT`. Prints each break, exits 1 on any.

The compiler does not notice these: fmt 9 also has fmt::join in format.h, and a unity build shares includes between files.
"""
import pathlib
import re
import sys

from check_sources import INCLUDE, sources

# Header -> the names that a current fmt declares there and not in format.h.
NAMES_IN = {
    "fmt/args.h": r"fmt::dynamic_format_arg_store",
    "fmt/chrono.h": r"fmt::(gmtime|localtime)",
    "fmt/color.h": r"fmt::(bg|color|emphasis|fg|styled|terminal_color|text_style)",
    "fmt/compile.h": r"FMT_COMPILE",
    "fmt/os.h": r"fmt::output_file",
    "fmt/ostream.h": r"fmt::(ostream_formatter|streamed)",
    "fmt/printf.h": r"fmt::[fs]?printf",
    "fmt/ranges.h": r"fmt::(is_range|join|join_view)",
}


def fmt_headers(root):
    for path in sources(root, ("core", "ui", "app", "tests", "examples", "cmake")):
        text = path.read_text()
        included = {name for _, name in INCLUDE.findall(text)}
        for header, names in NAMES_IN.items():
            if header not in included and (used := re.search(rf"{names}\b", text)):
                line = text.count("\n", 0, used.start()) + 1
                yield f"{path}:{line}: {used[0]} needs <{header}>"


if __name__ == "__main__":
    breaks = list(fmt_headers(pathlib.Path(sys.argv[1])))
    print("\n".join(breaks) or "Every file includes the fmt headers that it needs.")
    sys.exit(1 if breaks else 0)
