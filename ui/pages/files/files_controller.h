#pragma once

#include "ui/pages/files/files_page.h"
#include "ui/workspace/page_controller.h"

namespace brokerscope {

// The Files page in the workspace. The "text" of a location's view is identified like pasted bytes.
class FilesController : public PageController {
    Q_OBJECT

public:
    explicit FilesController(PageContext& context);

    QWidget& widget() const override { return *m_page; }
    Inspector* inspector() const override;
    QString status() const override { return m_page->status(); }

protected:
    void setSource(const Source& source) override { m_page->setPaths(source.paths); }
    void show(const Location& location) override;

private:
    FilesPage* m_page;
};

}  // namespace brokerscope
