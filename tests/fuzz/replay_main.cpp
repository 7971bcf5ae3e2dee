// The main function of a fuzz program that is built without libFuzzer. It passes each file of a folder to the target.
#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <vector>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

// The limits are those that CMakeLists.txt gives libFuzzer.
constexpr unsigned kSecondsPerInput = 10;

// NOLINTNEXTLINE(readability-identifier-naming): the sanitizer looks for this name.
extern "C" const char* __asan_default_options() {
    return "hard_rss_limit_mb=2048:max_allocation_size_mb=2048";
}

int main(int argc, char** argv) {
    if (argc != 2) {
        std::cerr << "Usage: " << argv[0] << " CORPUS_FOLDER\n";
        return EXIT_FAILURE;
    }
    int status = EXIT_FAILURE;
    for (const auto& file : std::filesystem::recursive_directory_iterator(argv[1])) {
        if (!file.is_regular_file()) {
            continue;
        }
        // The last name before a crash is the input that caused it.
        std::cerr << file.path().filename().string() << '\n';
        // Of the exact size, so that the sanitizer sees a read past the end.
        std::vector<std::uint8_t> input(file.file_size());
        std::ifstream(file.path(), std::ios::binary).read(reinterpret_cast<char*>(input.data()), std::ssize(input));
        alarm(kSecondsPerInput);
        LLVMFuzzerTestOneInput(input.data(), input.size());
        alarm(0);
        status = EXIT_SUCCESS;
    }
    return status;
}
