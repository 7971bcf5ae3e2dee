#pragma once

#include "ui/models/draft/draft_row_values.h"

#include <QCoreApplication>

namespace brokerscope {

// The text in each cell of a draft's tree. Secrets are masked unless they are shown. The content must outlive it.
class DraftCells {
    Q_DECLARE_TR_FUNCTIONS(DraftCells)

public:
    explicit DraftCells(const DraftContent& draft) : m_draft(draft), m_nodes(draft), m_values(draft) {}

    QString text(const DraftRow& row, int column) const;
    QString compactText(DraftRow& row, int column) const;  // where a row also stands for those folded into it
    QString valueText(const DraftRow& row) const;
    QString copiedValue(const DraftRow& row) const;

private:
    QString typeText(const DraftRow& row) const;
    const FieldLayout* layoutOf(const DraftRow& row) const;
    QString absenceText(const DraftRow& row) const;  // why the row has no bytes; empty: it has
    QString overrideText(const DraftRow& row) const;
    // For the rows of batches and embedded structures. Nothing: as for any other row.
    std::optional<QString> embeddedName(DraftRow& row) const;
    std::optional<QString> embeddedText(const DraftRow& row) const;
    std::optional<QString> batchFieldText(const DraftRow& row) const;
    QString batchSummary(const DraftRow& row) const;

    const DraftContent& m_draft;
    DraftNodes m_nodes;
    DraftRowValues m_values;
};

}  // namespace brokerscope
