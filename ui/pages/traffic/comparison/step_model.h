#pragma once

#include "core/exchange/comparison/step_alignment.h"
#include "ui/models/base/column_model.h"

#include <array>
#include <optional>

namespace brokerscope {

class SchemaRegistry;

struct AlignedStepRow {
    std::array<ClientStep, 2> steps;
    std::array<std::uint64_t, 2> frames = {};  // of the first exchange of each step
    bool isMissing = false;                    // one side never sends this API; set by the model

    bool isPair() const { return steps[0].first != nullptr && steps[1].first != nullptr; }
};

// The aligned steps of two runs or clients. GUI thread.
class StepModel : public ColumnModel<const AlignedStepRow&> {
    Q_OBJECT

public:
    enum Column : int { ApiColumn, LeftColumn, RightColumn, DifferenceColumn };

    // The registry must outlive it.
    StepModel(const SchemaRegistry& registry, QObject* parent);

    void setSteps(const std::array<QString, 2>& names, std::vector<AlignedStepRow> rows);
    const AlignedStepRow& rowAt(int row) const override { return m_rows[static_cast<std::size_t>(row)]; }
    QString summary() const;  // "9 steps, 5 differ"

private:
    std::size_t rowTotal() const override { return m_rows.size(); }
    QString stepText(const AlignedStepRow& row, std::size_t side) const;
    QString differenceText(const AlignedStepRow& row) const;  // empty: none

    const SchemaRegistry& m_registry;
    std::array<QString, 2> m_names;
    std::vector<AlignedStepRow> m_rows;
};

}  // namespace brokerscope
