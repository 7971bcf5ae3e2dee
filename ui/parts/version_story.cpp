#include "ui/parts/version_story.h"

#include "core/text/reference/layout_diff.h"
#include "core/text/reference/version_notes.h"

#include <QCoreApplication>
#include <QStringList>

#include <QRegularExpression>
#include <algorithm>

namespace brokerscope {

namespace {

using LayoutResult = Result<std::shared_ptr<const MessageLayout>>;
constexpr int kChangesInLine = 2;

struct VersionTexts {
    Q_DECLARE_TR_FUNCTIONS(VersionStory)
};

QString changeText(const LayoutChange& change) {
    const QString path = QString::fromStdString(change.path);
    const QString kind = QString::fromStdString(change.change);
    const QString to = QString::fromStdString(change.to);
    const QString from = QString::fromStdString(change.from);
    if (kind == QLatin1String("flexible")) {
        return VersionTexts::tr("becomes flexible");
    }
    if (kind == QLatin1String("nullable")) {
        return to == QLatin1String("true") ? VersionTexts::tr("%1 may be null").arg(path)
                                           : VersionTexts::tr("%1 may no longer be null").arg(path);
    }
    if (kind == QLatin1String("added") || kind == QLatin1String("removed")) {
        return kind == QLatin1String("added") ? VersionTexts::tr("%1 added").arg(path)
                                              : VersionTexts::tr("%1 removed").arg(path);
    }
    return from.isEmpty() && to.isEmpty() ? VersionTexts::tr("%1: %2").arg(path, kind)
                                          : VersionTexts::tr("%1: %2 %3 → %4").arg(path, kind, from, to);
}

QStringList changeTexts(const LayoutResult& from, const LayoutResult& to) {
    QStringList texts;
    if (!from || !to) {
        return texts;
    }
    for (const LayoutChange& change : layoutDiff(**from, **to)) {
        texts.append(changeText(change));
    }
    return texts;
}

QString inOneLine(const QString& side, const QStringList& changes, int before) {
    if (changes.isEmpty()) {
        return VersionTexts::tr("%1: same layout as v%2").arg(side).arg(before);
    }
    const QString first = changes.mid(0, kChangesInLine).join(QLatin1String(", "));
    const auto more = changes.size() - kChangesInLine;
    return more > 0 ? VersionTexts::tr("%1: %2 and %3 more").arg(side, first).arg(more)
                    : QStringLiteral("%1: %2").arg(side, first);
}

QStringList noteTexts(const ApiInfo& api, int version) {
    QStringList texts;
    for (const char* suffix : {"Request", "Response"}) {
        for (const std::string& note : versionNotes(api.name + suffix, version)) {
            // The answer's note often says the half of the request's that is about both.
            const QString text = QString::fromStdString(note);
            const QString begin = text.section(QStringLiteral(". ("), 0, 0);
            const bool isSaid = std::any_of(texts.begin(), texts.end(),
                                            [&begin](const QString& said) { return said.startsWith(begin); });
            if (!isSaid) {
                texts.append(text);
            }
        }
    }
    return texts;
}

VersionStory changesOfVersion(const SchemaRegistry& registry, int apiKey, int version) {
    const ApiInfo* api = registry.api(apiKey);
    if (!api) {
        return {};
    }
    const QString head = QStringLiteral("v%1").arg(version);
    if (version > api->request.max) {
        return {VersionTexts::tr("%1 is not in any release yet. Only its header is known: enter the body under Bytes.")
                    .arg(head),
                {}};
    }
    const QStringList noted = noteTexts(*api, version);
    if (version <= api->request.min) {
        return {VersionTexts::tr("%1 · earliest known version").arg(head) +
                    (noted.isEmpty() ? QString() : QStringLiteral(" · ") + noted.join(QLatin1Char(' '))),
                noted.join(QLatin1Char('\n'))};
    }
    const int before = version - 1;
    const QStringList request = changeTexts(registry.request(apiKey, before), registry.request(apiKey, version));
    const QStringList response = changeTexts(registry.response(apiKey, before), registry.response(apiKey, version));

    QStringList parts{head};
    const bool isNoted = std::any_of(noted.begin(), noted.end(), [](const QString& note) {
        return note.startsWith(QLatin1String("Same bytes as"));
    });
    if (request.isEmpty() && response.isEmpty() && !isNoted) {
        parts.append(VersionTexts::tr("same layout as v%1").arg(before));
    } else if (!request.isEmpty() || !response.isEmpty()) {
        parts << inOneLine(VersionTexts::tr("request"), request, before)
              << inOneLine(VersionTexts::tr("response"), response, before);
    }
    // Such a note is of one of the two messages, and the line has just said which.
    static const QRegularExpression kSameBytes(QStringLiteral("^Same bytes as v\\d+[.;] "));
    for (QString note : noted) {
        parts.append(request.isEmpty() && response.isEmpty() ? note : note.remove(kSameBytes));
    }

    QStringList details;
    for (const QString& change : request) {
        details.append(VersionTexts::tr("request  %1").arg(change));
    }
    for (const QString& change : response) {
        details.append(VersionTexts::tr("response  %1").arg(change));
    }
    return {parts.join(QStringLiteral(" · ")), (details + noted).join(QLatin1Char('\n'))};
}

}  // namespace

VersionStory versionStory(const SchemaRegistry& registry, int apiKey, int version) {
    VersionStory story = changesOfVersion(registry, apiKey, version);
    const ApiInfo* api = registry.api(apiKey);
    const QStringList notes = api != nullptr ? noteTexts(*api, version) : QStringList();
    const QString changes =
        story.line.section(QStringLiteral(" · "), 1).replace(QStringLiteral(" · "), QStringLiteral("; "));
    story.headline = changes.isEmpty()
                         ? story.line
                         : QStringLiteral("v%1: %2").arg(version).arg(notes.isEmpty() ? changes : notes.join(u' '));
    return story;
}

}  // namespace brokerscope
