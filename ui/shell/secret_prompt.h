#pragma once

#include "core/workbench/connecting/profile.h"

#include <functional>

class QWidget;

namespace brokerscope {

// Calls `done` with the profile once it has all its secrets: at once if it has, else after reading them from the
// keychain or asking for them over `parent`. Never if the user cancels or `parent` goes. GUI thread.
void withSecrets(QWidget& parent, Profile profile, std::function<void(const Profile&)> done);

}  // namespace brokerscope
