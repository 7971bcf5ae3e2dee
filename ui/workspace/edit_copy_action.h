#pragma once

#include "core/value/value_tree.h"

#include <memory>

namespace brokerscope {

class Inspector;
struct PageContext;

// Whether a message, which may be null, is a response of a known API and version.
bool isResponseTree(const std::shared_ptr<const ValueTree>& message);

// Offers "Edit a copy" in the menus of an inspector while it shows a response, and as a button in its title if
// `withButton`. The copy opens in Compose. The context must outlive the inspector.
void addEditCopyAction(Inspector& inspector, PageContext& context, bool withButton = true);

}  // namespace brokerscope
