#pragma once

#include "core/workbench/connecting/profile.h"

#include <functional>

class QWidget;

namespace brokerscope {

// Calls `done` with the profile once it has all its secrets: at once if it has, else after reading them from the
// keychain or asking for them over `parent`. If the user cancels, it calls `cancelled`. Neither is called once `parent`
// is gone. GUI thread.
void withSecrets(
    QWidget& parent, Profile profile, std::function<void(const Profile&)> done,
    const std::function<void()>& cancelled = [] {});

}  // namespace brokerscope
