#pragma once

#include <string>

namespace brokerscope {

// An import that Confluent's serializers have built in and do not register, as ProtobufSchema::add() takes it. Empty
// for any other. confluent/meta.proto has only options, which are accepted without it.
std::string builtInImport(const std::string& name);

}  // namespace brokerscope
