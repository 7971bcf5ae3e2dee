brokerscope_test(FOLDER unit/core/security LINKS core_security nlohmann_json::nlohmann_json)
