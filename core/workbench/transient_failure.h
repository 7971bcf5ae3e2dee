#pragma once

#include "core/base/error.h"

#include <algorithm>
#include <array>

namespace brokerscope {

// Whether another attempt at a request may succeed: a restart or a change of leader explains the failure.
inline bool isTransientFailure(const Error& failure) {
    // HostUnknown: the name of a container does not resolve while it restarts.
    const std::array transient{
        MessageId::ConnectRefused, MessageId::ConnectionClosed,   MessageId::HostUnknown,           MessageId::NoBroker,
        MessageId::TimedOut,       MessageId::PartitionNotListed, MessageId::ReauthenticationFailed};
    return std::ranges::count(transient, failure.id) > 0;
}

}  // namespace brokerscope
