// The fault of g++ 16.2 for which ProjectConfig.cmake passes -fno-range-for-ext-temps. No target builds this file.
// Compile it with -std=c++23, and run it. It exits with 0 if each temporary that is destroyed was constructed. When it
// does so without the flag, the flag can go.
namespace {

int g_temporaries = 0;

struct Temporary {
    Temporary() { ++g_temporaries; }
    ~Temporary() { --g_temporaries; }
};

bool isUsable(const Temporary& /*temporary*/) {
    return true;
}

}  // namespace

int main(int argc, char** /*argv*/) {
    const int first[] = {1};
    const int second[] = {2};
    for ([[maybe_unused]] const int number : argc > 0 || isUsable(Temporary()) ? first : second) {
    }
    return g_temporaries;
}
