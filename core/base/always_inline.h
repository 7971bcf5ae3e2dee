#pragma once

// For a small function of an inner loop that a profile shows as a call.
#ifdef _MSC_VER
#define BROKERSCOPE_ALWAYS_INLINE __forceinline
#else
#define BROKERSCOPE_ALWAYS_INLINE [[gnu::always_inline]] inline
#endif
