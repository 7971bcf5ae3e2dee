#pragma once

#include "core/schema/schema_registry.h"

#include <QWidget>

#include <optional>
#include <string>
#include <vector>

class QComboBox;
class QPlainTextEdit;
class QTreeView;

namespace brokerscope {

class ElidedLabel;
class LayoutTreeModel;

// The layout of a version of an API or definition, with what was added, removed and changed since an earlier version.
// Only the structures with changes are expanded. GUI thread. The registry must outlive it.
class ReferenceChanges : public QWidget {
    Q_OBJECT

public:
    explicit ReferenceChanges(const SchemaRegistry& registry, QWidget* parent = nullptr);

    // An API's request and response, or one definition. `version` is compared with the one before it, or with the one
    // that was selected for the same definitions.
    void setDefinitions(std::vector<std::string> definitions, const VersionRange& versions, const SchemaChoice& choice,
                        int version);
    void compareWith(int earlier);
    LayoutTreeModel& model() const { return *m_model; }
    QTreeView& view() const { return *m_view; }
    QString summary() const;  // "Request: 1 added · Response: same layout"
    QString notes() const;    // on the versions between the two

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void setUpView();
    void fitColumns();
    void showChanges();
    bool expandChanges(const QModelIndex& row);
    void showNotes(int earlier);

    const SchemaRegistry& m_registry;
    std::vector<std::string> m_definitions;
    SchemaChoice m_choice;
    int m_version = 0;
    std::optional<int> m_selected;  // the earlier version, unless it is the previous one
    QComboBox* m_earlier;
    ElidedLabel* m_summary;
    LayoutTreeModel* m_model;
    QTreeView* m_view;
    QPlainTextEdit* m_notes;
};

}  // namespace brokerscope
