#pragma once

namespace brokerscope {

// glibc returns the memory of each large frame to the system, and faulting it in again takes a sixth of the time of
// a bulk job. This makes it keep up to 32 MiB for reuse. It does nothing with other C libraries.
void keepFreedMemory();

}  // namespace brokerscope
