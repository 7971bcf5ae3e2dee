#include "ui/pages/groups/timeline_export.h"

#include "core/base/control_characters.h"
#include "core/base/output_file.h"
#include "core/text/assignment_text.h"
#include "core/text/group_report.h"
#include "core/text/group_report_json.h"
#include "core/text/xml_text.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/timeline/timeline_view.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QDateTime>
#include <QImage>
#include <QPainter>
#ifndef BROKERSCOPE_NO_SVG
#include <QSvgGenerator>
#endif
#include <QTimeZone>

#include <array>

namespace brokerscope {
namespace {

constexpr qreal kPictureRatio = 2;
constexpr std::array<const char*, 4> kSuffixes = {"png", "svg", "json", "txt"};

QByteArray pngOf(TimelineView& view) {
    QImage image(view.viewport()->size() * kPictureRatio, QImage::Format_RGB32);
    image.setDevicePixelRatio(kPictureRatio);
    QPainter painter(&image);
    view.paintPicture(painter);
    painter.end();
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "PNG");
    return bytes;
}

#ifndef BROKERSCOPE_NO_SVG
QByteArray svgOf(TimelineView& view, const TimelineSnapshot& timeline) {
    QByteArray bytes;
    QBuffer buffer(&bytes);
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    generator.setSize(view.viewport()->size());
    generator.setViewBox(QRect(QPoint(), view.viewport()->size()));
    // Qt escapes a title from 6.5 on only, and in no text removes what XML forbids.
    generator.setTitle(QStringLiteral("GROUP"));
    QPainter painter(&generator);
    view.paintPicture(painter);
    painter.end();
    bytes.replace("<title>GROUP<",
                  QByteArray::fromStdString("<title>" + escapedXml(escapedName(timeline.group)) + '<'));
    bytes.replace("\xef\xbf\xbe", "\xef\xbf\xbd").replace("\xef\xbf\xbf", "\xef\xbf\xbd");
    return QByteArray::fromStdString(escapedControls(bytes.toStdString(), LineBreaks::Kept));
}
#endif

QByteArray reportOf(const TimelineSnapshot& timeline) {
    EventTextOptions options;
    options.zone = [zone = QTimeZone::systemTimeZone()](std::int64_t ms) {
        return std::int64_t{1000} * zone.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(ms, QTimeZone::utc()));
    };
    return QByteArray::fromStdString(timelineReport(timeline, options));
}

QByteArray contentOf(TimelineBar::Export kind, TimelineView& view, const TimelineSnapshot& timeline) {
    switch (kind) {
        case TimelineBar::Export::Png:
            return pngOf(view);
        case TimelineBar::Export::Svg:
#ifdef BROKERSCOPE_NO_SVG
            break;  // not offered
#else
            return svgOf(view, timeline);
#endif
        case TimelineBar::Export::Json:
            return QByteArray::fromStdString(timelineJson(timeline) + '\n');
        case TimelineBar::Export::Report:
            return reportOf(timeline);
    }
    return {};
}

}  // namespace

QString saveTimeline(TimelineBar::Export kind, TimelineView& view, const TimelineSnapshot& timeline,
                     const QString& path) {
    const auto saved = saveFile(path.toStdString(), viewOf(contentOf(kind, view, timeline)));
    return saved ? QString() : QString::fromStdString(saved.error().text());
}

QString exportName(TimelineBar::Export kind, const QString& group) {
    QString name;
    for (const QChar character : group) {
        const bool isPlain = character.isLetterOrNumber() || QStringLiteral("-_.").contains(character);
        name += isPlain ? character : QLatin1Char('_');
    }
    return QStringLiteral("%1.%2").arg(name.isEmpty() ? QStringLiteral("group") : name,
                                       QLatin1String(kSuffixes.at(static_cast<std::size_t>(kind))));
}

}  // namespace brokerscope
