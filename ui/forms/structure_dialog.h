#pragma once

#include "core/schema/schema_registry.h"
#include "core/value/value_draft.h"
#include "ui/forms/whole_number_box.h"

#include <QDialog>

class QComboBox;

namespace brokerscope {

class DraftModel;
class DraftForm;

// Writes the structure that a bytes field holds behind its int16 version, such as the subscription of a JoinGroup. The
// overlays say which ones it may be. GUI thread. The registry must outlive it.
class StructureDialog : public QDialog {
    Q_OBJECT

public:
    // Names of the definitions that a row of the form may hold so; empty: none.
    static QStringList structuresOf(const DraftModel& model, const QModelIndex& row);

    // Begins with the first of `structures` that reads all of `bytes`, else with the first one, empty.
    StructureDialog(const SchemaRegistry& registry, const QStringList& structures, ByteView bytes,
                    QWidget* parent = nullptr);

    DraftModel& draft() const { return *m_draft; }
    ByteBuffer bytes() const;

private:
    void setUpLayout();
    bool showBytes(const QString& structure, ByteView bytes);
    void showEmpty();

    const SchemaRegistry& m_registry;

    QComboBox* m_structure;
    WholeNumberBox* m_version;
    DraftModel* m_draft = nullptr;
    DraftForm* m_editor;
};

}  // namespace brokerscope
