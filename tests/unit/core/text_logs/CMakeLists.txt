brokerscope_test(FOLDER unit/core/text_logs LINKS core_text_logs nlohmann_json::nlohmann_json)
