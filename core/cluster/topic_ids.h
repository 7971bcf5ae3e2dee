#pragma once

#include "core/topology/topic_ids.h"
