#include "ui/widgets/behaviour/process_activity.h"

#include <cstdint>
#include <utility>

#ifdef __APPLE__
#include <dlfcn.h>
#endif

namespace brokerscope {
namespace {

#ifdef __APPLE__
// Qt has loaded Foundation and the Objective-C runtime. They are looked up, so that building needs no Apple SDK.
template <typename... Arguments>
void* callRuntime(const char* function, Arguments... arguments) {
    return reinterpret_cast<void* (*)(Arguments...)>(dlsym(RTLD_DEFAULT, function))(arguments...);
}

template <typename... Arguments>
void* sendMessage(void* receiver, const char* selector, Arguments... arguments) {
    return callRuntime("objc_msgSend", receiver, callRuntime("sel_registerName", selector), arguments...);
}

void* processInfo() {
    return sendMessage(callRuntime("objc_getClass", "NSProcessInfo"), "processInfo");
}

void* beginActivity(ProcessActivity& activity) {
    constexpr std::uint64_t kUserInitiatedAllowingIdleSystemSleep = 0x00ef'ffff;  // of NSActivityOptions
    const QByteArray name = activity.objectName().toUtf8();
    void* reason = sendMessage(callRuntime("objc_getClass", "NSString"), "stringWithUTF8String:", name.constData());
    void* token =
        sendMessage(processInfo(), "beginActivityWithOptions:reason:", kUserInitiatedAllowingIdleSystemSleep, reason);
    return sendMessage(token, "retain");
}

void endActivity(void* token) {
    sendMessage(processInfo(), "endActivity:", token);
    sendMessage(token, "release");
}
#else
void* beginActivity(ProcessActivity& activity) {
    return &activity;
}

void endActivity(void* /*token*/) {}
#endif

}  // namespace

ProcessActivity::ProcessActivity(const QString& reason, QObject* parent) : QObject(parent) {
    setObjectName(reason);
}

ProcessActivity::~ProcessActivity() {
    setActive(false);
}

void ProcessActivity::setActive(bool isActive) {
    if (isActive && m_token == nullptr) {
        m_token = beginActivity(*this);
    } else if (!isActive && m_token != nullptr) {
        endActivity(std::exchange(m_token, nullptr));
    }
}

}  // namespace brokerscope
