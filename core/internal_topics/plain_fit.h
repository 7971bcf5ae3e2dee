#pragma once

// The released include path of fitsPlainly().
#include "core/codec/plain_fit.h"
