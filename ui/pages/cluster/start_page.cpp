#include "ui/pages/cluster/start_page.h"

#include "ui/parts/exchanges/titled_panel.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/elided_label.h"

#include <QAbstractButton>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QScrollArea>

namespace brokerscope {
namespace {

constexpr int kLogoSize = 56;
constexpr int kSectionHeight = 370;  // fits all samples

// An icon, a title and a muted second line.
class StartButton : public QAbstractButton {
public:
    explicit StartButton(const StartPage::Entry& entry) : m_detail(entry.detail) {
        setText(QString(entry.title).replace(u'&', QStringLiteral("&&")));
        setIcon(brokerscope::icon(entry.icon, IconRole::Accent));
        setAccessibleDescription(entry.detail);
        setToolTip(entry.detail);
        setCursor(Qt::PointingHandCursor);
        setAttribute(Qt::WA_Hover);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }

    QSize sizeHint() const override { return {railWidth(), 2 * fontMetrics().height() + 2 * Metrics::Spacing}; }

protected:
    void keyPressEvent(QKeyEvent* event) override {
        event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter ? click()
                                                                        : QAbstractButton::keyPressEvent(event);
    }
    void paintEvent(QPaintEvent* /*event*/) override {
        const Palette& colours = Palette::of(palette());
        QPainter painter(this);
        painter.fillRect(rect(), hasFocus() ? colours.selection : underMouse() ? colours.alternate : colours.surface);
        icon().paint(&painter, Metrics::Margin, 0, Metrics::RailIconSize, height());
        QRect line(2 * Metrics::Margin + Metrics::RailIconSize, Metrics::Spacing, 0, fontMetrics().height());
        line.setRight(width() - Metrics::Margin);
        const QString title = text().replace(QStringLiteral("&&"), QStringLiteral("&"));
        for (const auto& [shown, colour] : {std::pair{title, colours.text}, std::pair{m_detail, colours.muted}}) {
            painter.setPen(colour);
            painter.drawText(line, Qt::TextSingleLine, fontMetrics().elidedText(shown, Qt::ElideRight, line.width()));
            line.translate(0, line.height());
        }
    }

private:
    QString m_detail;
};

}  // namespace

StartPage::StartPage(QWidget* parent) : QWidget(parent) {
    auto* layout = new QGridLayout(this);
    layout->setContentsMargins(0, 2 * Metrics::Margin, 0, 0);
    layout->setSpacing(Metrics::Margin);
    layout->setRowStretch(0, kSectionHeight);
    layout->setRowStretch(1, 1);
    for (const QString& title : {tr("Profiles"), tr("Files"), tr("Samples (no Kafka needed)")}) {
        auto* list = new QWidget(this);
        list->setBackgroundRole(QPalette::Base);
        auto* entries = new QVBoxLayout(list);
        entries->setContentsMargins(0, 0, 0, 0);
        entries->setSpacing(0);
        entries->setAlignment(Qt::AlignTop);
        auto* scrolled = new QScrollArea(this);
        scrolled->setWidget(list);
        scrolled->setWidgetResizable(true);
        scrolled->setFocusPolicy(Qt::NoFocus);
        auto* panel = new TitledPanel(title, scrolled, this);
        panel->setMaximumHeight(kSectionHeight);
        const auto column = static_cast<int>(m_lists.size());
        layout->addWidget(panel, 0, column);
        layout->setColumnStretch(column, 1);
        m_lists.push_back(entries);
    }
}

void StartPage::setEntries(Section section, const std::vector<Entry>& entries) {
    QVBoxLayout& list = *m_lists.at(static_cast<std::size_t>(section));
    // Later: the click on one of them may be what changes the list.
    while (const std::unique_ptr<QLayoutItem> item{list.takeAt(0)}) {
        item->widget()->hide();
        item->widget()->deleteLater();
    }
    for (const Entry& entry : entries) {
        auto* button = new StartButton(entry);
        connect(button, &QAbstractButton::clicked, this, entry.open);
        list.addWidget(button);
    }
}

QWidget* makeStartHeading(QWidget* parent) {
    auto* heading = new QWidget(parent);
    auto* logo = new QLabel(heading);
    logo->setPixmap(applicationIcon().pixmap(kLogoSize));
    auto* layout = new QGridLayout(heading);
    layout->setContentsMargins(0, 0, 0, 2 * Metrics::Margin);
    layout->setVerticalSpacing(0);
    layout->addWidget(logo, 0, 0, 2, 1);
    layout->addWidget(new ElidedLabel(StartPage::tr("Brokerscope"), ElidedLabel::Rank::Heading, heading), 0, 1);
    layout->addWidget(
        new ElidedLabel(StartPage::tr("Connect to a Kafka cluster, open a file, paste an error, or try a sample."),
                        ElidedLabel::Rank::Muted, heading),
        1, 1);
    layout->setColumnStretch(1, 1);
    return heading;
}

}  // namespace brokerscope
