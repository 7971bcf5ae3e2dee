#!/usr/bin/env python3
"""compile_test.py WRITER LANGUAGE: the literals of the sample frames compile without a warning, and equal the frames."""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

# The file, the program around the blocks, a block that prints one literal as hex, and the commands that run it.
PROGRAMS = {
    "go": (
        "main.go",
        'package main\nimport "fmt"\nfunc main() {\n@}\n',
        '{\n@fmt.Printf("%x\\n", data)\n}\n',
        ["go run main.go"],
    ),
    "java": (
        "Main.java",
        "public class Main { public static void main(String[] arguments) {\n@} }\n",
        '{\n@for (byte one : data) System.out.printf("%02x", one);\nSystem.out.println();\n}\n',
        ["javac -Werror -encoding US-ASCII Main.java", "java -cp . Main"],
    ),
    "python": ("main.py", "@", "@print(data.hex())\n", ["python3 -W error main.py"]),
    "rust": (
        "main.rs",
        "fn main() {\n@}\n",
        '{\n@for one in DATA { print!("{:02x}", one); }\nprintln!();\n}\n',
        ["rustc -D warnings main.rs", "./main"],
    ),
    "c": (
        "main.c",
        "#include <stdio.h>\nint main(void) {\n@}\n",
        '{\n@for (size_t i = 0; i < sizeof data; ++i) printf("%02x", data[i]);\nputs("");\n}\n',
        ["cc -std=c99 -pedantic -Wall -Werror -o main main.c", "./main"],
    ),
}


def main() -> None:
    writer, language = sys.argv[1:]
    samples = [json.loads(line) for line in subprocess.check_output([writer], text=True).splitlines()]
    name, program, block, commands = PROGRAMS[language]
    with tempfile.TemporaryDirectory() as folder:
        blocks = "".join(block.replace("@", sample[language]) for sample in samples)
        Path(folder, name).write_text(program.replace("@", blocks), encoding="ascii")
        for command in commands:
            printed = subprocess.check_output(command.split(), cwd=folder, text=True)
    if not samples or printed.split() != [sample["hex"] for sample in samples]:
        sys.exit(f"The literals for {language} differ from their frames.")


if __name__ == "__main__":
    main()
