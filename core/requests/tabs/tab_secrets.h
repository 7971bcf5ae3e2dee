#pragma once

#include "core/requests/tabs/tab_file.h"

namespace brokerscope {

// The tab as it may be written to a disk. Each secret field is emptied and gets an input that asks for it again, and
// edited bytes are masked. In a message that may hold secrets, invalid input is left out: nobody knows what it is.
// Nothing: a secret could not be removed.
std::optional<StoredTab> tabWithoutSecrets(StoredTab tab, const SchemaRegistry& registry);

}  // namespace brokerscope
