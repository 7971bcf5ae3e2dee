#include "app/cli/output/table_output.h"

#include "app/cli/output/exchange_output.h"
#include "app/cli/streams/text_columns.h"
#include "core/base/strings/control_characters.h"
#include "core/exchange/brokers/node_values.h"
#include "core/text/exchanges/table_rows.h"
#include "core/workbench/client/write_outcome.h"

namespace brokerscope {

namespace {

std::string alignedRows(const MessageTable& table, const CellText& text) {
    std::vector<std::string> cells;
    std::ranges::transform(table.columns(), std::back_inserter(cells), &MessageTable::Column::name);
    TextColumns lines(cells);
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        for (std::size_t column = 0; column < cells.size(); ++column) {
            cells[column] = escapedControls(text.value(table.cell(row, column)), LineBreaks::Escaped);
        }
        lines.add(cells);
    }
    return lines.text();
}

}  // namespace

int TableOutput::print(const SendResult& sent) {
    const CliStreams errorStreams{m_context.streams.in, m_context.streams.err, m_context.streams.err};
    const CommandContext toErrors(m_context, errorStreams);
    printOutcome(toErrors, *sent.exchange);
    printWriteOutcome(toErrors, writeOutcomeOf(m_context.registry(), sent));
    const NodeRef body = sent.response != nullptr ? bodyOf(sent.response) : NodeRef();
    if (!body.isValid() || body.kind() != NodeKind::Struct) {
        return kDone;
    }
    const auto table = MessageTable::of(body, m_rowPath);
    if (!table) {
        return m_context.fail(ofOption("--rows", table.error()).error());
    }
    const auto topicName = [names = sent.exchange->topicNames](const Uuid& id) {
        return names != nullptr ? names->name(id).value_or("") : std::string();
    };
    const CellText text{&m_context.registry(), topicName, !m_context.global.unmask};
    if (!m_isCsv) {
        m_context.streams.out << alignedRows(*table, text);
        return kDone;
    }
    const std::string header = delimitedRows(*table, text, {}, ',');
    const bool repeatsHeader = std::exchange(m_csvHeader, header) == header;
    m_context.streams.out
        << delimitedRows(*table, text, queryRows(*table, text, {}), ',').substr(repeatsHeader ? header.size() : 0);
    return kDone;
}

}  // namespace brokerscope
