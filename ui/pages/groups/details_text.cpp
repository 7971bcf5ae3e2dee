#include "ui/pages/groups/details_text.h"

#include "core/text/assignment_text.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/style/member_colours.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QEvent>
#include <QScrollBar>

#include <utility>

namespace brokerscope {
namespace {

QString detailHtml(const std::string& text) {
    return QString::fromStdString(escapedName(text)).toHtmlEscaped();
}

QString colouredDetail(const QColor& colour, const QString& html) {
    return QStringLiteral("<span style='color:%1'>%2</span>").arg(colour.name(), html);
}

QString detailParagraph(const QString& text, const QString& style) {
    return text.isEmpty()
               ? QString()
               : QStringLiteral("<div style='margin:3px 1px;%1'>%2</div>").arg(style, detailHtml(text.toStdString()));
}

}  // namespace

DetailsText::DetailsText(const QString& accessibleName, QWidget* parent) : QTextBrowser(parent) {
    setFrameShape(QFrame::NoFrame);
    setOpenLinks(false);
    setAccessibleName(accessibleName);
    document()->setDocumentMargin(Metrics::Spacing);
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl& link) {
        const std::size_t at = link.path().toUInt();
        if (const auto evidence = at < m_details.rows.size() ? m_details.rows[at].evidence : std::nullopt) {
            Q_EMIT evidenceWanted(*evidence);
        }
    });
}

void DetailsText::setDetails(SelectionDetails details, SharedTimeline timeline) {
    if (details.title != m_details.title) {
        verticalScrollBar()->setValue(0);
    } else if (hasFocus() && textCursor().hasSelection()) {
        return;  // the user is copying text, or is on a link
    }
    m_details = std::move(details);
    m_timeline = std::move(timeline);
    showHtml();
}

QString DetailsText::rowsHtml() const {
    const Palette& colours = Palette::of(palette());
    QString html;
    for (std::size_t at = 0; at < m_details.rows.size(); ++at) {
        const RebalanceRow& row = m_details.rows[at];
        QString value = colouredDetail(row.isPressing ? colours.warning : colours.text, detailHtml(row.text));
        if (row.evidence) {
            value = QStringLiteral("<a style='color:%1;text-decoration:none' href='evidence:%2'>%3</a>")
                        .arg(colours.accent.name(), QString::number(at), detailHtml(row.text));
        } else if (row.member != MemberIndex::None) {
            value.prepend(
                colouredDetail(memberColour(memberTint(m_timeline->lanes.members, row.member)), QStringLiteral("■ ")));
        }
        html += QStringLiteral("<tr><td style='white-space:pre;padding-right:14px'>%1</td>"
                               "<td><span title=\"%2\">%3</span></td></tr>")
                    .arg(colouredDetail(colours.muted, detailHtml(row.label)), detailHtml(row.note), value);
    }
    return html.isEmpty() ? html : QStringLiteral("<table cellspacing='0' cellpadding='1'>%1</table>").arg(html);
}

void DetailsText::showHtml() {
    const Palette& colours = Palette::of(palette());
    const QColor advice = m_details.isWarning ? colours.warning : colours.text;
    const QString html = detailParagraph(m_details.title, QStringLiteral("font-weight:bold")) +
                         detailParagraph(m_details.lead, {}) + rowsHtml() +
                         detailParagraph(m_details.advice, QStringLiteral("color:") + advice.name());
    if (html != std::exchange(m_html, html)) {
        // A countdown must not scroll away what is read.
        const int scrolled = verticalScrollBar()->value();
        setHtml(html);
        verticalScrollBar()->setValue(scrolled);
    }
}

std::optional<EventEvidence> DetailsText::firstEvidence() const {
    const auto row = std::ranges::find_if(m_details.rows, [](const auto& one) { return one.evidence.has_value(); });
    return row == m_details.rows.end() ? std::nullopt : row->evidence;
}

void DetailsText::changeEvent(QEvent* event) {
    QTextBrowser::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        showHtml();
    }
}

}  // namespace brokerscope
