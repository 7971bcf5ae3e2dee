#pragma once

#include <QString>

#include <optional>

// `field` is a path as in a Citation: "response.topics[0].errorCode", "header.clientId".
namespace brokerscope {

class Inspector;

// Nothing: it names no side of the exchange.
std::optional<bool> isFieldOfRequest(const QString& field);
// In the message that the inspector shows. False: that has no such field.
bool selectCitedField(Inspector& inspector, const QString& field);

}  // namespace brokerscope
