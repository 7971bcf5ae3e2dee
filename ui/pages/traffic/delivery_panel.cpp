#include "ui/pages/traffic/delivery_panel.h"
#include "ui/parts/filter_field.h"

#include "core/groups/events/event_evidence.h"
#include "core/text/formats/assignment_text.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/legend.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/text_table.h"
#include <QBoxLayout>
#include <QEvent>
#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

namespace brokerscope {
namespace {

constexpr std::array kStageTints{1, 0, 4, 2};
constexpr int kBarShareRole = Qt::UserRole + 1;  // of the cell's width for each ms
// From the column Lost on.
constexpr std::array kCountColumns{&DeliveryRow::lost, &DeliveryRow::duplicated, &DeliveryRow::reordered,
                                   &DeliveryRow::refused, &DeliveryRow::unknown};

const DeliveryCount& countAt(const DeliveryRow& row, int column) {
    return row.*kCountColumns.at(static_cast<std::size_t>(column - DeliveryPanel::Lost));
}

QString stageName(std::size_t stage) {
    return std::array{DeliveryPanel::tr("in the producer"), DeliveryPanel::tr("write"),
                      DeliveryPanel::tr("no Fetch open"), DeliveryPanel::tr("Fetch held")}
        .at(stage);
}

QStringList deliveryTexts(const DeliveryRow& row) {
    const auto name = [](const std::string& text) { return QString::fromStdString(escapedName(text)); };
    QStringList texts{name(row.topic),
                      QStringLiteral("%1 → %2").arg(name(row.producer), row.consumer ? name(*row.consumer)
                                                                                     : DeliveryPanel::tr("none seen")),
                      grouped(static_cast<std::int64_t>(row.acknowledged))};
    for (const auto member : kCountColumns) {
        const DeliveryCount& count = row.*member;
        const QString number = grouped(static_cast<std::int64_t>(count.proven));
        texts.append(count.value() ? (count.possible > 0 ? QStringLiteral("≥ ") : QString()) + number
                                   : DeliveryPanel::tr("unknown"));
    }
    return texts << (row.consumer ? millisText(row.totalMs()) : QString()) << QString();
}

template <typename Ids>
QString filterOfFrames(const Ids& exchanges) {
    QStringList tests;
    for (const ExchangeId id : exchanges) {
        if (id != ExchangeId::None) {
            tests.append(QStringLiteral("frame:%1").arg(exchangeNumber(id)));
        }
    }
    return tests.join(QStringLiteral(" or "));
}

class DeliveryDelegate : public QStyledItemDelegate {
public:
    explicit DeliveryDelegate(DeliveryPanel& panel) : QStyledItemDelegate(&panel), m_panel(panel) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        const Palette& colours = Palette::of(option.palette);
        const DeliveryRow* row = m_panel.rowAt(index.row());
        QStyleOptionViewItem cell = option;
        if (row != nullptr && index.column() != DeliveryPanel::Stages && countAt(*row, index.column()).proven > 0) {
            cell.palette.setColor(QPalette::Text, colours.error);
            cell.palette.setColor(QPalette::HighlightedText, colours.error);
        }
        QStyledItemDelegate::paint(painter, cell, index);
        if (row == nullptr || !row->consumer || index.column() != DeliveryPanel::Stages) {
            return;
        }
        const int inset = option.rect.height() / 5;
        QRectF bar = option.rect.adjusted(Metrics::Spacing, inset, -Metrics::Spacing, -inset);
        const double pixelsPerMs = bar.width() * index.data(kBarShareRole).toDouble();
        for (std::size_t stage = 0; stage < row->stages.size(); ++stage) {
            bar.setWidth(pixelsPerMs * row->stages.at(stage).meanMs().value_or(0));
            painter->fillRect(bar, colours.tintFor(kStageTints.at(stage)));
            bar.moveLeft(bar.right());
        }
    }

private:
    const DeliveryPanel& m_panel;
};

}  // namespace

DeliveryPanel::DeliveryPanel(QWidget* parent)
    : QFrame(parent)
    , m_model(new TextTable({{"topic", tr("Topic")},
                             {"producer-consumer", tr("Producer → consumer")},
                             {"acknowledged", tr("Acknowledged")},
                             {"lost", tr("Lost")},
                             {"twice", tr("Twice")},
                             {"reordered", tr("Reordered")},
                             {"refused", tr("Refused")},
                             {"unconfirmed", tr("Unconfirmed")},
                             {"mean", tr("Mean")},
                             {"time-until-delivered", tr("Time until delivered")}},
                            Acknowledged, Stages, this))
    , m_table(m_model->makeView("delivery", tr("Delivery"), this))
    , m_placeholder(new ListPlaceholder(*m_table, {}))
    , m_details(new QLabel(this)) {
    setFrameShape(QFrame::StyledPanel);
    m_table->setFrameShape(QFrame::NoFrame);
    for (const Column column : {Lost, Twice, Reordered, Stages}) {
        m_table->setItemDelegateForColumn(column, new DeliveryDelegate(*this));
    }
    m_details->setWordWrap(true);
    m_details->setMargin(Metrics::Spacing);
    m_details->setTextFormat(Qt::RichText);
    m_details->setTextInteractionFlags(Qt::TextBrowserInteraction);
    m_details->setAccessibleName(tr("Explanation"));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->setSpacing(0);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_details);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &DeliveryPanel::showSelected);
    connect(m_table, &QTableView::activated, this, [this](const QModelIndex& cell) { showExchanges(cell.column()); });
    connect(m_details, &QLabel::linkActivated, this, [this](const QString& column) { showExchanges(column.toInt()); });
    setReport(nullptr);
}

QWidget* DeliveryPanel::makeLegend() {
    Legend::Entries entries;
    for (std::size_t stage = 0; stage < kStageTints.size(); ++stage) {
        entries.append({stageName(stage), kStageTints.at(stage)});
    }
    auto* legend = new Legend(this);
    legend->setEntries(entries);
    return legend;
}

const DeliveryRow* DeliveryPanel::rowAt(int row) const {
    return m_report != nullptr && row >= 0 && row < std::ssize(m_report->rows)
               ? &m_report->rows[static_cast<std::size_t>(row)]
               : nullptr;
}

void DeliveryPanel::setReport(std::shared_ptr<const DeliveryReport> report) {
    const DeliveryRow* before = rowAt(m_table->currentIndex().row());
    const auto previous = std::exchange(m_report, std::move(report));
    m_placeholder->setText(
        m_report == nullptr
            ? tr("Analysing…")
            : tr("No records were produced in this traffic. The proxy and packet captures show those of clients."));
    std::vector<QStringList> texts;
    double longestMs = 1;
    int selected = 0;
    for (int at = 0; const DeliveryRow* row = rowAt(at); ++at) {
        texts.push_back(deliveryTexts(*row));
        longestMs = std::max(longestMs, row->consumer ? row->totalMs() : 0);
        if (before != nullptr && std::tie(row->topic, row->producer, row->consumer) ==
                                     std::tie(before->topic, before->producer, before->consumer)) {
            selected = at;
        }
    }
    m_model->setTexts(texts);
    for (int at = 0; at < m_model->rowCount(); ++at) {
        m_model->item(at, Stages)->setData(1 / longestMs, kBarShareRole);
    }
    if (selected != m_table->currentIndex().row()) {
        m_table->setCurrentIndex(m_model->index(selected, 0));
    }
    m_table->viewport()->update();
    showSelected();
}

void DeliveryPanel::showSelected() {
    const auto html = [](const std::string& text) { return QString::fromStdString(escapedName(text)).toHtmlEscaped(); };
    const DeliveryRow* row = rowAt(m_table->currentIndex().row());
    const QString skipped = m_report != nullptr ? html(m_report->skippedText()) : QString();
    m_details->setVisible(row != nullptr || !skipped.isEmpty());
    if (row == nullptr) {
        m_details->setText(skipped);
        return;
    }
    QStringList links;
    const auto addLink = [&links](int column, const QString& text) {
        links.append(QStringLiteral("<a href=\"%1\">%2</a>").arg(column).arg(text));
    };
    const QStringList fates{tr("lost"), tr("written twice"), tr("reordered"), tr("refused"), tr("unconfirmed")};
    addLink(Acknowledged, tr("all writes"));
    for (int column = Lost; column < Mean; ++column) {
        if (const DeliveryCount& count = countAt(*row, column); !count.exchanges.empty()) {
            addLink(column, (count.proven > 0 ? tr("%1 %2").arg(count.proven) : tr("%1 perhaps %2").arg(count.possible))
                                .arg(fates[column - Lost]));
        }
    }
    for (std::size_t stage = 0; stage < row->stages.size(); ++stage) {
        if (const DeliveryStage& times = row->stages.at(stage); times.maxMs >= 1) {
            addLink(Stages + 1 + static_cast<int>(stage),
                    tr("%1: %2, max %3")
                        .arg(stageName(stage), millisText(times.meanMs().value_or(0)), millisText(times.maxMs)));
        }
    }
    m_details->setText(tr("<b>%1: %2</b><br>%3 %4<br>Show %5")
                           .arg(html(row->topic), html(row->headline()), html(row->explanation()), skipped,
                                links.join(QStringLiteral(" · "))));
}

// The numbers after the last column stand for the stages.
void DeliveryPanel::showExchanges(int column) {
    const DeliveryRow* row = rowAt(m_table->currentIndex().row());
    if (row == nullptr) {
        return;
    }
    QString filter;
    if (column >= Mean) {
        filter = filterOfFrames(
            row->stages
                .at(column > Stages ? static_cast<std::size_t>(column - Stages - 1) : std::size_t{row->longestStage()})
                .slowest);
    } else if (column >= Lost) {
        filter = filterOfFrames(countAt(*row, column).exchanges);
    }
    const auto test = [](const char* field, const std::string& name) {
        return name.empty()
                   ? QString()
                   : QStringLiteral(" %1:%2").arg(QLatin1String(field), quotedForFilter(QString::fromStdString(name)));
    };
    Q_EMIT filterRequested(filter.isEmpty() ? QStringLiteral("api:Produce") + test("topic", row->topic) +
                                                  test("clientId", row->producer)
                                            : filter);
}

// Links get their colour when the text is parsed.
void DeliveryPanel::changeEvent(QEvent* event) {
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        m_details->clear();
        showSelected();
    }
}

}  // namespace brokerscope
