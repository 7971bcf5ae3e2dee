#pragma once

#include "core/schema/definitions/message_layout.h"
#include "core/text/reference/layout_diff.h"
#include "ui/models/base/roles.h"
#include "ui/pages/reference/layout_sections.h"

#include <QAbstractItemModel>

#include <memory>
#include <vector>

namespace brokerscope {

// The fields of one version of a definition, or of an API's headers, request and response: what is on the wire, in wire
// order, tagged fields last, and what the definition says about each. A section a message, below it its fields, below
// those the fields of their structures. A section with an earlier layout also has the removed fields, where they were,
// and shows how each field has changed. GUI thread.
class LayoutTreeModel : public QAbstractItemModel {
    Q_OBJECT

public:
    // Settings store the numbers.
    enum Column : int {
        FieldColumn = 0,
        TypeColumn = 1,      // as on the wire
        VersionsColumn = 2,  // in which the definition has the field
        TraitsColumn = 3,    // tag, versions in which it may be null, default, ignorable, map key, what the value names
        HelpColumn = 4,
        ChangeColumn = 5,  // only in Mode::Changes
    };
    enum class Mode : std::uint8_t { Layout, Changes };
    enum class Change : std::uint8_t { None, Added, Removed, Changed };

    explicit LayoutTreeModel(Mode mode = Mode::Layout, QObject* parent = nullptr)
        : QAbstractItemModel(parent), m_mode(mode) {}

    void setSections(std::vector<LayoutSection> sections);
    const std::vector<LayoutSection>& sections() const { return m_sections; }
    // Null for a section.
    const FieldLayout* field(const QModelIndex& index) const;
    // The fields of an added or removed structure share its change.
    Change change(const QModelIndex& index) const;

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    // RowKindRole, HelpRole and PathRole beside the texts.
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    static constexpr std::size_t kNone = static_cast<std::size_t>(-1);
    struct Row {
        std::size_t parent = kNone;  // position in m_rows
        int place = 0;               // among its siblings
        std::size_t section = 0;
        const FieldLayout* field = nullptr;  // null: the section itself
        std::vector<std::size_t> children;
        Change change = Change::None;
        QString changeText = {};
    };

    std::size_t addRow(std::size_t parent, std::size_t section, const FieldLayout* field);
    // `earlier` is null where nothing is compared.
    void addFields(std::size_t parent, const StructLayout& layout, const StructLayout* earlier,
                   const std::vector<LayoutChange>& changes);
    void addWhole(std::size_t parent, const FieldLayout& field, Change change);
    const Row* row(const QModelIndex& index) const;
    QString sectionText(const LayoutSection& section, int column) const;
    QString fieldText(const Row& row, int column) const;
    QString path(const Row& row) const;

    Mode m_mode;
    std::vector<LayoutSection> m_sections;
    std::vector<Row> m_rows;
    std::vector<std::size_t> m_top;  // rows of the sections
};

}  // namespace brokerscope
