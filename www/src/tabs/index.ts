/** All tabs, in display order. To add a tab, create its file and list it here. */

import { changes } from "./changes";
import { connect } from "./connect";
import { dns } from "./dns/index";
import { install } from "./install";
import { manifests } from "./manifests";
import { map } from "./map";
import { plan } from "./plan";
import { report } from "./report";
import type { Tab } from "./tab";

export const TABS: readonly Tab[] = [manifests, dns, map, connect, plan, changes, report, install];
