#pragma once

#include "core/workbench/config/config_reader.h"
#include "core/workbench/connecting/profile.h"

namespace brokerscope {

// What a profile's own fields answer of the questions about its client configuration.
inline ConfigAnswers answersOf(const Profile& profile) {
    ConfigAnswers answers;
    for (const QString& key : profile.secrets) {
        answers[key.toStdString()];
    }
    for (const auto& [key, value] : profile.properties.asKeyValueRange()) {
        answers[key.toStdString()] = value.toStdString();
    }
    if (!profile.bootstrap.isEmpty()) {
        answers["bootstrap.servers"] = profile.bootstrap.toStdString();
        answers[kSavedAddressKey] = profile.bootstrap.toStdString();
    }
    return answers;
}

}  // namespace brokerscope
