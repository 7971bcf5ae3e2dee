#pragma once

#include "ui/pages/reference/reference_page.h"
#include "ui/workspace/page_controller.h"

namespace brokerscope {

// The Reference page in the workspace. A location names an API, or has a "target", an "error", or a "message" and
// "field" in its view.
class ReferenceController : public PageController {
    Q_OBJECT

public:
    explicit ReferenceController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    void restore(const WindowSettings& settings) override;
    void store(WindowSettings& settings) const override;
    void addDestinations(std::vector<Destination>& all) override;
    void beforeFind() override { m_page->focusFilter(); }

protected:
    void show(const Location& location) override;

private:
    void gatherFields();

    ReferencePage* m_page;
    std::optional<std::vector<Destination>> m_fields;  // gathered when somebody first searches
};

}  // namespace brokerscope
