#include "ui/pages/parts/finding_links.h"

#include <QEvent>
#include <QWidget>

namespace brokerscope {

FindingLinks::FindingLinks(QWidget* parent) : QLabel(parent) {
    setTextFormat(Qt::RichText);
    setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    setAccessibleName(tr("Links of the finding"));
    connect(this, &QLabel::linkActivated, this,
            [this](const QString& link) { Q_EMIT clicked(static_cast<Link>(link.toInt())); });
    hide();
}

// Links get their colour when the text is parsed.
void FindingLinks::changeEvent(QEvent* event) {
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        const QString links = text();
        clear();
        setText(links);
    }
}

void FindingLinks::setFinding(const Finding& finding) {
    QStringList links;
    const auto add = [&links](bool applies, Link link, const QString& text) {
        if (applies) {
            links.append(QStringLiteral("<a href=\"%1\">%2</a>").arg(static_cast<int>(link)).arg(text));
        }
    };
    add(finding.subject.group.has_value(), Link::Timeline, tr("Timeline"));
    const bool hasFilter = finding.subject.clientId || finding.subject.group || finding.subject.topic;
    add(!finding.evidence.empty() || (hasFilter && finding.lines.empty()), Link::Traffic, tr("Traffic"));
    add(finding.evidence.size() + finding.records.size() + finding.lines.size() > 0, Link::Evidence,
        finding.lines.empty() ? tr("Bytes") : tr("Log line"));
    add(finding.blockingRecords.size() == 1, Link::Record, tr("Record"));
    setText(links.join(QStringLiteral(" · ")));
    setVisible(!links.isEmpty());
}

}  // namespace brokerscope
