#pragma once

#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/entity_directory.h"
#include "ui/workspace/page_controller.h"

namespace brokerscope {

// The Compose page in the workspace. A location opens an API, the JSON "body" of its view, or an exchange; the view's
// "send" or "paused" says what for. With "response", it opens the response of the API.
class ComposeController : public PageController {
    Q_OBJECT

public:
    explicit ComposeController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    Location location() const override;
    void restore(const WindowSettings& settings) override;
    void store(WindowSettings& settings) const override;
    QString saveBeforeClosing() override;
    void addDestinations(std::vector<Destination>& all) override;
    Inspector* inspector() const override;
    MessageNavigator* navigator() const override;
    ComparedMessage message() const override;
    void toggleSecrets() override;
    void undo(bool isRedo) override { isRedo ? m_page->draft().redo() : m_page->draft().undo(); }

protected:
    void show(const Location& location) override;

private:
    void followSession();
    void addResponseEditing();
    void addRequestActions();
    void addTabActions();
    void addPaneActions();
    void addCollectionActions();
    bool isRequestMeant() const;

    ComposePage* m_page;
    EntityDirectory* m_directory;
};

}  // namespace brokerscope
