brokerscope_test(FOLDER unit/core/payloads LINKS core_payloads)
