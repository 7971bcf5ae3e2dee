#include "app/cli/streams/freed_memory.h"

#include <cstdlib>

#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace brokerscope {

void keepFreedMemory() {
#ifdef __GLIBC__
    constexpr int kMaxHeapBlockBytes = 16 << 20;
    mallopt(M_MMAP_THRESHOLD, kMaxHeapBlockBytes);
    mallopt(M_TRIM_THRESHOLD, 2 * kMaxHeapBlockBytes);
#endif
}

}  // namespace brokerscope
