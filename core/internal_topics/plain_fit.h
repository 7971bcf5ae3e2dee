#pragma once

// The released include path of fitsPlainly().
#include "core/codec/detail/plain_fit.h"
