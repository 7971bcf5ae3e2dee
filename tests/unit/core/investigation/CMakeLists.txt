brokerscope_test(FOLDER unit/core/investigation LINKS core_investigation)
