brokerscope_test(FOLDER unit/core/notation LINKS core_notation)
