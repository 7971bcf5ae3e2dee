brokerscope_test(FOLDER unit/core/lag LINKS core_lag core_findings)
