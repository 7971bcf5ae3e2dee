brokerscope_test(FOLDER unit/core/schema LINKS core_schema nlohmann_json::nlohmann_json brokerscope::archive)
