#pragma once

#include "core/payloads/payload_settings.h"
#include "ui/workspace/page_controller.h"

#include <QJsonObject>

namespace brokerscope {

// Gives the window's ReadingContext the schemas and formats of the source that is shown, and stores what the user
// chooses for each source in decoding.json of the data folder. Borrows its arguments. GUI thread.
//
//   {"version":1, "sources":{BOOTSTRAP or PATH: {"schemas":URL or FOLDER, "topics":{TOPIC:{"key":…, "value":…}}}}}
class PayloadSetup : public QObject {
    Q_OBJECT
public:
    // Before the pages, which then find the context up to date.
    PayloadSetup(PageContext& context, ReadingContext reading, const WindowSettings& settings);
    ~PayloadSetup() override { m_connection.cancel(); }

    QString schemaLocation() const;  // as chosen for the source; empty: automatic
    // Takes effect even if it cannot be stored. Errors: FileUnwritable.
    Result<void> choose(const QString& topic, const PayloadChoices& choices, const QString& location);
    void reload();  // forgets cached schemas and failures

    ReadingContext::Payloads settingsOf(const Source& source);

private:
    QString nameOf(const Source& source) const;
    QString storePath() const;
    std::vector<SchemaSource> schemaSources(const Source& source) const;
    void update();

    PageContext& m_context;
    ReadingContext m_reading;
    const WindowSettings& m_settings;
    QJsonObject m_chosen;  // by source
    bool m_hasSchemasTopic = false;
    CancelToken m_connection;
    std::map<std::pair<SourceId, int>, ReadingContext::Payloads> m_cache;  // by source and revision
};

}  // namespace brokerscope
