#pragma once

#include "ui/models/message/part_opening.h"

#include <QObject>

#include <map>
#include <memory>

namespace brokerscope {

class Inspector;

// Remembers the selected field of each response that an inspector shows, and selects it again when the response comes
// back after none was shown, as on changing tabs. From one response straight to another, the inspector keeps the same
// place selected instead. Holds no response. Belongs to the inspector. GUI thread.
class ResponseSelections : public QObject {
public:
    explicit ResponseSelections(Inspector& inspector);

private:
    void followDocument();
    void remember();

    Inspector& m_inspector;
    std::weak_ptr<const OpenDocument> m_shown;
    bool m_wasEmpty = true;
    std::map<std::weak_ptr<const ValueTree>, NodeRoute, std::owner_less<>> m_routes;
};

}  // namespace brokerscope
